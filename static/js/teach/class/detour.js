/** Improvising: what the driver does to the cluster shows at once and plays on, until the lead returns. */

/** @import {Desk} from './desk.js' */

/** The moment that the class returns to. @param {Desk} desk */
function originOf({ctx: {playhead, store}}) {
  const {branch, seq, time, playing} = playhead.meant;
  return {branch, seq: Math.max(seq, store.oldest), time: Math.floor(time), playing};
}

/** From now on, every command of the driver takes all screens to the cluster as it is. @param {Desk} desk */
export function followCommands(desk) {
  const {ctx, model} = desk;
  const {connection, store} = ctx;
  const startClock = ownClockStarter(desk);
  connection.watchCommand = text => {
    const origin = model.guides && !store.isPrivate && !text.startsWith('set ') ? originOf(desk) : null;
    const showsAnswer = model.lead.questions.find(({id}) => id === model.question?.id)?.key?.split('\n')[2] === text;
    return () => {
      // A prediction was about the story before, unless this is its demonstration (predicting.js).
      if (origin && !model.drives && model.question?.predicts && !showsAnswer) desk.say('dismiss');
      if (origin) showEffect(desk, origin);
      else if (desk.follower?.isAlone) startClock();
    };
  };
}

/** A detour's story is announced, though an earlier detour may have begun with the same sentence. @param {Desk} desk */
export function announceStoriesAnew({ctx, model}) {
  const draw = () =>
    model.clip && ctx.narrator?.speechOf(ctx.lens.service).kind !== 'beat' && ctx.commentary?.beats.clear();
  ctx.playhead.addView({draw});
}

/** A lesson, a question or a slide has stopped the run, so it is started. A pause that the lead has chosen stays
 * for the lead's own commands. A student's command waits only for a poll's reveal.
 * @param {Desk} desk @param {ReturnType<typeof originOf>} origin */
function showEffect(desk, origin) {
  const {playhead} = desk.ctx;
  const {drives, everybody, question} = desk.model;
  const {detour} = everybody;
  if (!playhead.following) playhead.follow();
  // The story can come before the answer. A press in between must not go to the screen, which would end the detour.
  if (desk.hasDetours && !detour) desk.during(() => desk.line.say('improvise', origin));
  const isFirstOfDetour = desk.hasDetours && (!detour || detour.seq === origin.seq);
  const isPolling = question && question.phase !== 'revealed';
  if (isFirstOfDetour || (drives && !isPolling)) playhead.play();
}

/** A student's own cluster begins paused if the class's is. Its first command starts the clock, as in a lesson, unless the
 * challenge needs several commands at one moment. @param {Desk} desk */
function ownClockStarter({ctx: {playhead, store}, model, trial}) {
  let started = '';
  return () => {
    const branch = `${store.room.id} ${store.branch}`;
    const isByHand = trial.step?.challenge?.paused || store.viewAt(store.head)?.network.manual;
    if (model.role !== 'student' || isByHand || branch === started) return;
    started = branch;
    if (!playhead.playing) playhead.play();
  };
}
