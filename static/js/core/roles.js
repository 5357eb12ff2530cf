/** The clients of the NWR playground. */

export const [WRITER, READER, RIVAL] = ['Writer', 'Reader', 'Rival'];

/** A name that has been used up is followed by a number. @param {string} client */
export const roleOf = client => client.replace(/\d+$/, '');
