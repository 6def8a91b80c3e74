/* The timeline page. Holds the view state and connects the components. */

/** A scene with at most this many operations has no overview strip. */
const SMALL = 12;

class Page {
  constructor(model) {
    this.model = model;
    this.view = { focus: NONE, hover: NONE, matches: null, order: null, points: null, orderIsDrawn: true, isWhole: true };
    this.camera = new Camera(() => this.draw());
    this.view.camera = this.camera;
    this.painter = new Painter(byId("canvas"), model);
    this.overview = new Overview(byId("overview"), model);
    this.details = new Details(model);
    this.search = new Search(model);
    this.steps = new Steps(model, (id) => this.focus(id));
    this.isWhole = model.minimal.length === 0;
    this.key = model.culpritKey;
    this.orderChoice = model.orders.findIndex((order) => order.key === this.key);
    if (this.orderChoice === -1 && model.orders.length > 0) this.orderChoice = 0;
    if (model.kind === "valid" && model.orders.length > 0) this.key = model.orders[0].key;
    this.axis = model.isTimed ? NONE : EVEN;
    new Gestures(this, byId("canvas"), byId("overview"));
  }

  get scene() {
    return this.camera.scene;
  }

  /** Rebuilds the layout for the selected operations. */
  stage() {
    const { model } = this;
    const ids = this.isWhole ? this.#whole() : [...model.minimal].sort((a, b) => a - b);
    const axis = this.axis === NONE ? (this.isWhole ? TIME : this.#suitableAxis(ids)) : this.axis;
    const scene = new Scene(model, ids, axis);
    this.view.order = this.orderChoice === NONE ? null : model.orders[this.orderChoice];
    this.view.points = this.view.order?.points(scene) ?? null;
    if (!scene.shows(this.view.focus)) this.view.focus = NONE;
    this.search.run(scene, byId("search").value);
    this.view.matches = this.search.matches;
    byId("strip").hidden = ids.length <= SMALL;
    this.#measure(scene);
    this.camera.fit(scene);
    this.steps.show(this.view.order);
    this.view.isWhole = this.isWhole;
    this.details.show(this.view.focus === NONE ? model.culprit : this.view.focus, this.view.order);
    this.controls.reflect();
  }

  #whole() {
    const ids = [];
    const isMixed = this.key === NONE;
    for (let id = 0; id < this.model.size; id++) {
      if (isMixed || this.model.key[id] === this.key) ids.push(id);
    }
    if (ids.length > 0 || isMixed) return ids;
    this.key = NONE;
    return this.#whole();
  }

  /** Chooses the time axis, unless it would make an operation too narrow to see. */
  #suitableAxis(ids) {
    const scene = new Scene(this.model, ids, TIME);
    const min = Math.min(...ids.map((id) => scene.latest(id) - scene.from(id)));
    return min / (scene.end - scene.start) < 0.05 ? EVEN : TIME;
  }

  #measure(scene) {
    const available = Math.max(260, innerHeight * 0.56);
    this.painter.arrange(scene, this.view.order, available);
    this.camera.width = Math.max(50, byId("canvas").parentElement.clientWidth - GUTTER);
    this.camera.overflow = this.painter.overflow;
    this.overview.arrange(scene, this.painter.palette);
  }

  resize() {
    this.#measure(this.scene);
    this.camera.pan(0);
  }

  retheme() {
    this.painter.refresh();
    this.overview.arrange(this.scene, this.painter.palette);
    this.draw();
  }

  draw() {
    this.frame ??= requestAnimationFrame(() => {
      this.frame = null;
      this.painter.paint(this.view);
      this.overview.paint(this.camera);
      byId("crowded").hidden = this.view.order === null || this.view.orderIsDrawn;
    });
  }

  operationAt(x, y) {
    const { painter, scene, camera } = this;
    if (x < GUTTER || y < painter.top || y > painter.top + painter.body) return NONE;
    const row = scene.rows[Math.floor((y - painter.top + camera.top) / painter.rowHeight)];
    return row ? scene.nearest(row.ids, camera.at(x - GUTTER), 6 / camera.scale) : NONE;
  }

  hover(id, x, y) {
    byId("canvas").classList.toggle("pointing", id !== NONE);
    this.details.point(id, this.view.order, x, y, this.camera.width + GUTTER);
    if (id === this.view.hover) return;
    this.view.hover = id;
    this.draw();
  }

  focus(id) {
    if (id !== NONE && !this.scene.shows(id)) this.#widen(id);
    this.view.focus = id;
    this.details.show(id, this.view.order);
    this.steps.mark(id);
    if (id !== NONE) {
      this.details.announce(id, this.view.order);
      this.#reveal(id);
    }
    this.draw();
  }

  /** Switches to a wider view of the history that includes the operation. */
  #widen(id) {
    this.isWhole = true;
    if (this.key !== NONE && this.model.key[id] !== this.key) this.key = NONE;
    this.stage();
  }

  #reveal(id) {
    const { scene, camera, painter } = this;
    const row = scene.row(id);
    camera.revealRow(row * painter.rowHeight, (row + 1) * painter.rowHeight, painter.body);
    const length = scene.latest(id) - scene.from(id);
    camera.reveal(scene.from(id), scene.from(id) + length, Math.max(length, (scene.to(id) - scene.from(id)) || 1) * 60);
  }

  /** Focuses the next operation of the same process, or the first visible one. */
  moveAlongRow(direction) {
    if (this.view.focus === NONE) {
      this.focus(this.#firstInView());
      return;
    }
    const ids = this.scene.rows[this.scene.row(this.view.focus)].ids;
    const index = lowerBound(ids, this.view.focus) + direction;
    if (index >= 0 && index < ids.length) this.focus(ids[index]);
    else this.details.say("No more operations of process " + this.model.process[this.view.focus] + ".");
  }

  moveToRowEnd(direction) {
    const row = this.view.focus === NONE ? 0 : this.scene.row(this.view.focus);
    const ids = this.scene.rows[row]?.ids ?? [NONE];
    this.focus(direction < 0 ? ids[0] : ids.at(-1));
  }

  /** Focuses the closest operation of the adjacent process. */
  moveAcrossRows(direction) {
    if (this.view.focus === NONE) {
      this.focus(this.#firstInView());
      return;
    }
    const row = this.scene.rows[this.scene.row(this.view.focus) + direction];
    if (row) this.focus(this.scene.nearest(row.ids, this.scene.from(this.view.focus), Infinity));
    else this.details.say("No more processes.");
  }

  #firstInView() {
    for (const row of this.scene.rows) {
      const index = this.scene.firstEndingAfter(row.ids, this.camera.left);
      if (index < row.ids.length) return row.ids[index];
    }
    return NONE;
  }

  /** Focuses the next step of the order. */
  follow(direction) {
    const { order, points, focus } = this.view;
    if (!order) return;
    const path = Array.from(points.steps, (step) => order.steps[step]);
    if (this.scene.shows(order.stuck)) path.push(order.stuck);
    const index = path.indexOf(focus);
    const next = index === -1 ? (direction > 0 ? 0 : path.length - 1) : index + direction;
    if (next >= 0 && next < path.length) this.focus(path[next]);
    else this.details.say(direction > 0 ? "End of the order." : "Start of the order.");
  }

  find(query) {
    this.search.run(this.scene, query);
    this.view.matches = this.search.matches;
    this.draw();
    return this.search.matches ? plural(this.search.found.length, "match").replace("matchs", "matches") : "";
  }
}
