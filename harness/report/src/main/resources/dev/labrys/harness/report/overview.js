/* The overview strip: the whole scene, with the visible range highlighted. */

const OVERVIEW_HEIGHT = 46;

class Overview {
  constructor(canvas, model) {
    this.canvas = canvas;
    this.model = model;
    this.backdrop = document.createElement("canvas");
  }

  /** Draws the static layer, which changes only with the scene, theme or size. */
  arrange(scene, palette) {
    this.scene = scene;
    this.palette = palette;
    const { width } = prepare(this.canvas, OVERVIEW_HEIGHT);
    this.width = width;
    if (width === 0) return;
    this.backdrop.width = this.canvas.width;
    this.backdrop.height = this.canvas.height;
    const ctx = this.backdrop.getContext("2d");
    const ratio = this.canvas.width / width;
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
    ctx.fillStyle = palette.stripe;
    ctx.fillRect(0, 0, width, OVERVIEW_HEIGHT);
    ctx.fillStyle = palette.fault;
    for (const { from, to } of packFaults(scene, this.model.faults).placed) {
      ctx.fillRect(this.x(from), 0, Math.max(1, this.x(to) - this.x(from)), OVERVIEW_HEIGHT);
    }
    this.#rows(ctx);
    this.#landmarks(ctx);
  }

  x(at) {
    return ((at - this.scene.start) / (this.scene.end - this.scene.start)) * this.width;
  }

  at(x) {
    return this.scene.start + (x / this.width) * (this.scene.end - this.scene.start);
  }

  #rows(ctx) {
    const { scene, model, palette } = this;
    const height = (OVERVIEW_HEIGHT - 8) / Math.max(1, scene.rows.length);
    scene.rows.forEach((row, index) => {
      const y = 4 + index * height;
      let drawnTo = -1;
      row.ids.forEach((id, i) => {
        const from = this.x(scene.from(id));
        const to = Math.max(this.x(scene.tail(row.ids, i)), from + 0.7);
        if (to <= drawnTo + 0.5 && model.outcome[id] === OK) return;
        drawnTo = to;
        ctx.fillStyle = [palette.okEdge, palette.unknownEdge, palette.failedEdge][model.outcome[id]];
        ctx.fillRect(from, y + height * 0.15, to - from, Math.max(0.6, height * 0.7));
      });
    });
  }

  #landmarks(ctx) {
    for (const id of [...this.model.minimal, this.model.culprit]) {
      if (!this.scene.shows(id)) continue;
      const isCulprit = id === this.model.culprit;
      ctx.fillStyle = isCulprit ? this.palette.badEdge : this.palette.accent;
      ctx.fillRect(this.x(this.scene.from(id)) - 1, 0, isCulprit ? 3 : 2, OVERVIEW_HEIGHT);
    }
  }

  paint(camera) {
    if (byId("strip").hidden) return;
    const { ctx, width } = prepare(this.canvas, OVERVIEW_HEIGHT);
    if (width !== this.width) this.arrange(this.scene, this.palette);
    ctx.drawImage(this.backdrop, 0, 0, width, OVERVIEW_HEIGHT);
    const left = this.x(camera.left);
    const right = Math.max(this.x(camera.right), left + 3);
    ctx.globalAlpha = 0.62;
    ctx.fillStyle = this.palette.paper;
    ctx.fillRect(0, 0, left, OVERVIEW_HEIGHT);
    ctx.fillRect(right, 0, width - right, OVERVIEW_HEIGHT);
    ctx.globalAlpha = 1;
    ctx.strokeStyle = this.palette.focus;
    ctx.lineWidth = 2;
    ctx.strokeRect(left + 1, 1, Math.max(1, right - left - 2), OVERVIEW_HEIGHT - 2);
  }
}
