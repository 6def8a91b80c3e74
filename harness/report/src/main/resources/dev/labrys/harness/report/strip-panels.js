/* The strip charts: leaders, node states, service outages, host stalls and faults. */

const MAX_LEADER_LANES = 3;

/** Shows the leader of each term of one group. Overlapping terms are drawn in separate lanes. */
class LeaderPanel {
  constructor(model, group) {
    this.name = group || "leader";
    const { placed, count } = packLanes(model.leaderTerms.filter((leaderTerm) => leaderTerm.group === group), MAX_LEADER_LANES);
    this.placed = placed;
    this.lanes = Math.max(1, count);
    this.height = this.lanes * (STRIP + 2) - 2;
  }

  paint(board) {
    gutterText(board, this.name, this.top + STRIP / 2, board.palette.ink, "600 ");
    if (this.placed.length === 0) inside(board, "no leader was seen", GUTTER + 12, this.top + STRIP / 2, 400, board.palette.faint);
    board.clipped(this.top, this.height, () => {
      for (const { interval, lane } of this.placed) {
        const fill = board.palette["node" + ((Math.max(0, interval.index) % 7) + 1)];
        const text = interval.node + (interval.term < 0 ? "" : " · term " + interval.term.toLocaleString("en"));
        stripBar(board, interval, this.top + lane * (STRIP + 2), STRIP, fill, text);
      }
    });
  }
}

/** Shows the state of one node, with a line on top while it was the leader, and its versions below. */
class NodePanel {
  constructor(model, node) {
    this.node = node;
    this.leaderTerms = model.leaderTerms.filter((leaderTerm) => leaderTerm.node === node.name);
    this.height = node.versions.length > 0 ? 2 * STRIP : STRIP;
  }

  paint(board) {
    const { palette, ctx } = board;
    gutterText(board, this.node.name, this.top + STRIP / 2, palette.ink);
    ctx.strokeStyle = palette.line;
    ctx.setLineDash([2, 4]);
    ctx.beginPath();
    ctx.moveTo(GUTTER, this.top + STRIP / 2);
    ctx.lineTo(board.width, this.top + STRIP / 2);
    ctx.stroke();
    ctx.setLineDash([]);
    board.clipped(this.top, this.height, () => {
      for (const interval of this.node.intervals) {
        const fill = [palette.serves, palette.silentHatch, palette.paused, palette.down, palette.paper][interval.condition];
        const ink = [palette.ink, palette.unknownInk, palette.ink, palette.downInk, palette.faint][interval.condition];
        const text = interval.condition === SERVING ? "" : CONDITIONS[interval.condition];
        stripBar(board, interval, this.top + 2, STRIP - 4, fill, text, ink);
      }
      for (const version of this.node.versions) {
        const isInitial = version.name === this.node.versions[0].name;
        const [fill, ink] = isInitial ? [palette.line, palette.ink] : [palette.ink, palette.paper];
        stripBar(board, version, this.top + STRIP - 1, STRIP - 4, fill, version.name, ink);
      }
      ctx.fillStyle = palette.servesEdge;
      for (const { from, to } of this.leaderTerms) ctx.fillRect(board.x(from), this.top + 1, board.x(to) - board.x(from), 3);
    });
  }
}

/** Shows cluster-wide intervals: service outages, the audit or host stalls. */
class IntervalPanel {
  constructor(name, intervals, color) {
    this.name = name;
    this.intervals = intervals;
    this.color = color;
    this.height = STRIP - 4;
  }

  paint(board) {
    const { palette, ctx } = board;
    gutterText(board, this.name, this.top + this.height / 2, palette.ink);
    ctx.fillStyle = palette.line;
    ctx.fillRect(GUTTER, this.top + this.height / 2, board.width - GUTTER, 1);
    board.clipped(this.top, this.height, () => {
      for (const interval of this.intervals) {
        const text = duration(interval.to - interval.from);
        stripBar(board, interval, this.top, this.height, palette[this.color], text, palette.badInk);
      }
    });
  }
}

/** Shows the periods with a healthy majority, and how long the first write in each took. */
class WindowPanel {
  constructor(model) {
    this.windows = model.windows;
    this.height = STRIP;
  }

  paint(board) {
    const { palette } = board;
    gutterText(board, "windows", this.top + STRIP / 2, palette.ink, "600 ");
    board.clipped(this.top, this.height, () => {
      for (const period of this.windows) {
        const recovery = period.recovery === NONE ? "" : duration(period.recovery);
        const text = period.isJudged ? "judged" + (recovery && ", served after " + recovery) : recovery;
        stripBar(board, period, this.top, STRIP, period.isJudged ? palette.state : palette.line, text, palette.ink);
      }
    });
  }
}

const CHARS_PER_LANE = 150;
const MAX_FAULT_LANES = 12;
/** The share of a lane to which a label is cut, unless its fault is wider. A longer one would hide the other faults. */
const MAX_LABEL_SHARE = 0.4;

/** Shows the names of faults, above the panels that they shade. */
class FaultPanel {
  constructor(model) {
    this.model = model;
    const distinct = new Map(model.faults.filter((fault) => fault.wasActive).map((fault) => [[fault.text, fault.from, fault.to].join(), fault]));
    // A lane also has room for each label, which may be longer than its fault.
    const spans = [...distinct.values()].map((fault) => {
      const length = model.end * Math.min(MAX_LABEL_SHARE, (fault.text.length + 3) / CHARS_PER_LANE);
      return { fault, from: Math.min(fault.from, model.end - length), to: Math.max(fault.to, fault.from + length) };
    });
    const { placed, count } = packLanes(spans, MAX_FAULT_LANES);
    this.placed = placed.map(({ interval, lane }) => ({ interval: interval.fault, lane }));
    this.misses = model.faults.filter((fault) => !fault.wasActive);
    this.height = Math.max(1, count) * STRIP;
  }

  paint(board) {
    const { palette, ctx } = board;
    gutterText(board, "faults", this.top + STRIP / 2, palette.faultInk, "600 ");
    if (this.model.faults.length === 0) inside(board, "none", GUTTER + 12, this.top + STRIP / 2, 200, palette.faint);
    board.clipped(this.top, this.height, () => {
      const taken = [];
      for (const { interval: fault, lane } of this.placed) {
        if (fault.to < board.camera.left || fault.from > board.camera.right) continue;
        const y = this.top + lane * STRIP;
        const left = Math.max(board.x(fault.from), GUTTER);
        const right = Math.min(Math.max(board.x(fault.to), board.x(fault.from) + 2), board.width);
        ctx.fillStyle = palette.faultEdge;
        ctx.fillRect(left, y, right - left, 2.5);
        ctx.font = "600 11px " + palette.sans;
        const space = Math.max(right - left, MAX_LABEL_SHARE * (board.width - GUTTER) - 12);
        const width = Math.min(ctx.measureText(fault.text).width, space);
        const x = Math.max(taken[lane] ?? GUTTER, Math.min(left + 2, board.width - width - 2));
        // A label that would be pushed off its fault appears when the reader zooms in.
        if (x > left + 2 && x + width > right) continue;
        taken[lane] = x + width + 6;
        inside(board, fault.text, x, y + STRIP / 2 + 1.5, Math.min(space, board.width - x), palette.faultInk, "600 ");
      }
      ctx.fillStyle = palette.faultEdge;
      for (const { from } of this.misses) {
        const x = board.x(from);
        ctx.beginPath();
        ctx.moveTo(x - 4, this.top + this.height - 9);
        ctx.lineTo(x + 4, this.top + this.height - 9);
        ctx.lineTo(x, this.top + this.height - 2);
        ctx.fill();
      }
    });
  }

  /** Shades the panels below for the duration of each fault. */
  shade(board, top, height) {
    const { palette, ctx, camera } = board;
    for (const { interval: fault } of this.placed) {
      if (fault.to < camera.left || fault.from > camera.right) continue;
      const x = (at) => clamp(board.x(at), GUTTER, board.width);
      const activeX = x(fault.inforce === NONE ? fault.from : fault.inforce);
      const healingX = x(fault.healing === NONE ? fault.to : fault.healing);
      ctx.fillStyle = palette.fault;
      ctx.globalAlpha = 0.45;
      ctx.fillRect(x(fault.from), top, Math.max(x(fault.to) - x(fault.from), 1), height);
      ctx.fillRect(activeX, top, Math.max(healingX - activeX, 0), height);
      ctx.globalAlpha = 1;
      ctx.fillStyle = palette.faultEdge;
      ctx.globalAlpha = 0.5;
      ctx.fillRect(x(fault.from), top, 1, height);
      ctx.fillRect(x(fault.to), top, 1, height);
      ctx.globalAlpha = 1;
    }
  }
}
