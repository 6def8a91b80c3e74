/* Describes the state of the run at a point in time, in a tooltip and for screen readers. */

class Readout {
  constructor(board) {
    this.board = board;
    this.model = board.model;
    this.box = byId("readout");
    this.live = byId("boardlive");
  }

  hide() {
    this.box.hidden = true;
  }

  show(x, y, point) {
    this.box.hidden = false;
    this.box.replaceChildren(...this.#lines(this.board.at(x), point));
    const size = this.box.getBoundingClientRect();
    const isLeft = x + 18 + size.width > this.board.width;
    this.box.style.left = (isLeft ? Math.max(2, x - size.width - 14) : x + 16) + "px";
    this.box.style.top = clamp(y - size.height / 2, 4, Math.max(4, this.board.height - size.height - 4)) + "px";
  }

  #lines(at, point) {
    const lines = [element("div", {}, element("strong", {}, runTime(at)))];
    if (point) {
      const exact = point.name + " " + OUTCOMES[point.outcome] + ", " + duration(point.took) + ", invoked at " + runTime(point.at);
      lines.push(element("div", {}, exact));
    }
    return [...lines, ...this.#facts(at).map((fact) => element("div", {}, fact))];
  }

  #facts(at) {
    const { model, board } = this;
    const [ok, unknown, failed] = board.rate.at(board, at).map((rate) => Number(rate.toPrecision(3)).toLocaleString("en"));
    const facts = [ok + " ok, " + unknown + " unknown, " + failed + " failed per second"];
    const leaderTerms = [...Map.groupBy(model.leaderTermsAt(at), (leaderTerm) => leaderTerm.node)].map(([node, [first, ...others]]) => {
      if (others.length > 0) return node + " leads " + (others.length + 1) + " groups";
      return node + (first.group ? " leads " + first.group : " is leader") + (first.term < 0 ? "" : " in term " + first.term.toLocaleString("en"));
    });
    facts.push(leaderTerms.length > 0 ? leaderTerms.join(", ") : "no leader seen");
    for (const node of model.nodes) {
      const condition = model.conditionAt(node, at);
      if (condition > SERVING) facts.push(node.name + ": " + CONDITIONS[condition]);
    }
    for (const { where, counts } of model.losses) {
      const count = counts.get(Math.floor(at / model.bucket));
      if (count) facts.push(writeCount(count) + " " + where);
    }
    for (const fault of model.faultsAt(at)) facts.push("fault: " + fault.text);
    return facts;
  }

  say(at) {
    this.live.textContent = [runTime(at), ...this.#facts(at)].join("; ") + ".";
  }
}
