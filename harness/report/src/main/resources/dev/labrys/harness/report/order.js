/* A sequential order of operations (a linearization or a failed attempt), and the layout of its
   points. */

class Order {
  constructor(data, model) {
    this.key = data.key;
    this.skipped = data.skipped;
    this.steps = sums(data.steps, Int32Array);
    this.states = data.states.map((number) => model.text(number));
    this.stuck = data.stuck;
    this.stepOf = new Map();
    this.steps.forEach((id, step) => this.stepOf.set(id, step));
  }

  get length() {
    return this.skipped + this.steps.length;
  }

  /** Returns the 1-based number of a step within the whole order. */
  number(step) {
    return this.skipped + step + 1;
  }

  stateBefore(step) {
    return this.states[step];
  }

  stateAfter(step) {
    return this.states[step + 1];
  }

  /**
   * Positions the visible steps in order, each within its operation's interval, spread out evenly
   * where several share an interval.
   */
  points(scene) {
    const shown = [];
    this.steps.forEach((id, step) => {
      if (scene.shows(id)) shown.push(step);
    });
    const count = shown.length;
    const latest = new Float64Array(count);
    const sharing = new Int32Array(count);
    // Every step must precede the operation at which the order is stuck.
    const end = this.stuck !== NONE && scene.shows(this.stuck) ? scene.latest(this.stuck) : scene.end;
    for (let i = count - 1, bound = end; i >= 0; i--) {
      const own = scene.latest(this.steps[shown[i]]);
      sharing[i] = own < bound || i === count - 1 ? 1 : sharing[i + 1] + 1;
      bound = Math.min(bound, own);
      latest[i] = bound;
    }
    const x = new Float64Array(count);
    for (let i = 0, reached = -Infinity; i < count; i++) {
      const earliest = Math.max(reached, scene.from(this.steps[shown[i]]));
      const space = Math.max(0, latest[i] - earliest);
      reached = earliest + space / (sharing[i] + 1);
      x[i] = reached;
    }
    return { steps: Int32Array.from(shown), x };
  }
}
