/* The throughput chart: completed operations per second, stacked by outcome. */

const RATE_HEIGHT = 124;

class RatePanel {
  constructor(model) {
    this.model = model;
    this.height = RATE_HEIGHT;
  }

  paint(board) {
    const { ctx, palette, view } = board;
    const series = this.model.series(view.choice);
    const max = this.#scale(series, view);
    gutterText(board, "ops/s", this.top + 8, palette.ink, "600 ");
    const plot = this.height - TITLE;
    for (const part of [0, 0.5, 1]) scaleMark(board, this.#label(max * part), this.top + this.height - part * plot);
    const colors = [palette.okEdge, palette.unknownEdge, palette.failedEdge];
    const first = Math.max(0, Math.floor(board.camera.left / this.model.bucket));
    const last = Math.min(series.ok.length - 1, Math.ceil(board.camera.right / this.model.bucket));
    board.clipped(this.top, this.height, () => {
      for (let i = first; i <= last; i++) {
        const left = board.x(i * this.model.bucket);
        const right = board.x((i + 1) * this.model.bucket);
        let bottom = this.top + this.height;
        for (const outcome of [OK, UNKNOWN, FAILED]) {
          if (!view.shown[outcome]) continue;
          const height = (this.#rate(series[OUTCOMES[outcome]][i]) / max) * plot;
          ctx.globalAlpha = outcome === OK ? 0.55 : 0.9;
          ctx.fillStyle = colors[outcome];
          ctx.fillRect(left, bottom - height, Math.max(right - left - (right - left > 5 ? 1 : 0), 0.7), height);
          bottom -= height;
        }
      }
      ctx.globalAlpha = 1;
    });
  }

  #scale(series, view) {
    let max = 0;
    for (let i = 0; i < series.ok.length; i++) {
      let sum = 0;
      for (const outcome of [OK, UNKNOWN, FAILED]) if (view.shown[outcome]) sum += series[OUTCOMES[outcome]][i];
      max = Math.max(max, sum);
    }
    return roundUp(Math.max(1, this.#rate(max)));
  }

  #rate(count) {
    return (count * 1e9) / this.model.bucket;
  }

  #label(rate) {
    return Number(rate.toPrecision(3)).toLocaleString("en");
  }

  /** Returns the throughput of each outcome at the given time. */
  at(board, at) {
    const series = this.model.series(board.view.choice);
    const index = clamp(Math.floor(at / this.model.bucket), 0, series.ok.length - 1);
    return OUTCOMES.map((name) => this.#rate(series[name][index]));
  }
}
