/** Records a video, and pauses while the tab is hidden: a hidden tab gets few timers, and its canvas may yield no frames. */

export class PausingRecorder {
  /** Starts the recorder. @param {MediaRecorder} recorder */
  constructor(recorder) {
    this.recorder = recorder;
    /** The length of the video at its latest pause, and the wall time at which it went on. */
    this.earlierMs = 0;
    this.resumedAt = performance.now();
    recorder.start();
    document.addEventListener('visibilitychange', this);
    this.handleEvent();
  }

  get isPaused() {
    return this.recorder.state === 'paused';
  }

  get lengthMs() {
    return this.earlierMs + (this.isPaused ? 0 : performance.now() - this.resumedAt);
  }

  handleEvent() {
    if (this.recorder.state === 'inactive' || document.hidden === this.isPaused) return;
    this.earlierMs = this.lengthMs;
    this.resumedAt = performance.now();
    if (document.hidden) this.recorder.pause();
    else this.recorder.resume();
  }

  /** Waits until the video is about that long, and is being recorded. @param {number} ms @returns {Promise<number>} its length */
  async reach(ms) {
    await new Promise(done => setTimeout(done, Math.max(0, ms - this.lengthMs)));
    while (this.isPaused) await new Promise(done => document.addEventListener('visibilitychange', done, {once: true}));
    return this.lengthMs;
  }

  stop() {
    document.removeEventListener('visibilitychange', this);
    this.recorder.stop();
  }
}
