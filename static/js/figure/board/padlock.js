/** A padlock, about 26 by 32 around the origin: on a disc's rim, and beside a locked account. */
export const PADLOCK =
  'M-9 -3V-8a9 9 0 0 1 18 0V-3h1a3 3 0 0 1 3 3V12a3 3 0 0 1 -3 3H-10a3 3 0 0 1 -3 -3V0a3 3 0 0 1 3 -3ZM-4.6 -3H4.6V-8a4.6 4.6 0 0 0 -9.2 0Z';
