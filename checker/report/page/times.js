// The times of events, in microseconds since the earliest one on the page.

export class Clock {
  /** @param {(number | null)[]} deltas @param {import("./rows.js").TraceEvent[]} events their times are set */
  constructor(deltas, events) {
    let [time, min, max, isFine] = [0, 0, 0, false];
    deltas.forEach((delta, i) => {
      if (delta === null) return;
      events[i].time = time += delta;
      min = Math.min(min, time);
      max = Math.max(max, time);
      isFine = isFine || delta % 1000 !== 0;
    });
    if (min < 0) for (const event of events) event.time -= min;
    /** 0: the events have no times, or all have the same. */
    this.span = max - min;
    this.decimals = isFine && this.span < 100 * 1000 * events.length ? 6 : 3;
  }

  /**
   * Seconds, after minutes and hours if the run needs them. Empty for NaN.
   * @param {number} time
   */
  text(time) {
    if (Number.isNaN(time) || this.span === 0) return "";
    const fraction = String(time % 1e6).padStart(6, "0");
    const seconds = Math.floor(time / 1e6);
    const two = (/** @type {number} */ count) => String(Math.floor(count) % 60).padStart(2, "0");
    const hours = Math.floor(seconds / 3600);
    const minutes = this.span < 3600e6 ? Math.floor(seconds / 60) : `${hours}:${two(seconds / 60)}`;
    return `${this.span < 60e6 ? seconds : `${minutes}:${two(seconds)}`}.${fraction.slice(0, this.decimals)}`;
  }

  /** @param {number} time */
  textWithUnit(time) {
    const text = this.text(time);
    return text && this.span < 60e6 ? text + " s" : text;
  }
}

/** @param {number} microseconds */
export function durationText(microseconds) {
  const [size, unit] = microseconds < 1e6 ? [1e3, "ms"] : [1e6, "s"];
  const count = microseconds / size;
  return `${count < 100 ? Number(count.toPrecision(3)) : Math.round(count)} ${unit}`;
}
