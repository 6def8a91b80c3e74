/* Drawing helpers shared by all panels: gutter labels, scale lines and labeled bars. */

const PANEL_GAP = 14;
const STRIP = 20;

/** The height reserved for the title above a plot. */
const TITLE = 22;

/** Draws a label in the gutter. */
function gutterText(board, text, y, color = board.palette.faint, weight = "") {
  const { ctx, palette } = board;
  ctx.fillStyle = color;
  ctx.font = weight + "12px " + palette.sans;
  ctx.textAlign = "left";
  ctx.textBaseline = "middle";
  const max = Math.floor((GUTTER - 18) / 6.4);
  ctx.fillText(text.length <= max ? text : text.slice(0, max - 1) + "…", 14, y);
}

/** Draws a horizontal grid line and its label. */
function scaleMark(board, label, y) {
  const { ctx, palette } = board;
  ctx.strokeStyle = palette.line;
  ctx.lineWidth = 1;
  ctx.beginPath();
  ctx.moveTo(GUTTER, Math.round(y) + 0.5);
  ctx.lineTo(board.width, Math.round(y) + 0.5);
  ctx.stroke();
  ctx.fillStyle = palette.faint;
  ctx.font = "11px " + palette.sans;
  ctx.textAlign = "right";
  ctx.textBaseline = "middle";
  ctx.fillText(label, GUTTER - 8, y);
  ctx.textAlign = "left";
}

/** Draws a bar with as much of its label as fits. */
function stripBar(board, { from, to }, y, height, fill, text = "", ink = board.palette.ink) {
  const { ctx } = board;
  const left = Math.max(board.x(from), GUTTER - 4);
  const right = Math.min(Math.max(board.x(to), board.x(from) + 1.5), board.width + 4);
  if (right < GUTTER || left > board.width) return;
  ctx.fillStyle = fill;
  ctx.beginPath();
  ctx.roundRect(left, y, right - left, height, Math.min(3, (right - left) / 2));
  ctx.fill();
  if (text !== "") inside(board, text, Math.max(left, GUTTER) + 6, y + height / 2 + 0.5, right - Math.max(left, GUTTER) - 10, ink);
}

function inside(board, text, x, y, space, ink, weight = "") {
  const { ctx, palette } = board;
  ctx.font = weight + "11px " + palette.sans;
  const width = ctx.measureText(text).width;
  const max = width <= space ? text.length : Math.floor((text.length * space) / width);
  if (max < Math.min(text.length, MIN_CHARS)) return;
  ctx.fillStyle = ink;
  ctx.textAlign = "left";
  ctx.textBaseline = "middle";
  ctx.fillText(text.length <= max ? text : text.slice(0, max - 1) + "…", x, y);
}

/** Packs intervals into as few lanes as possible without overlap, using at most `maxLanes`. */
function packLanes(intervals, maxLanes) {
  const ends = [];
  const placed = [...intervals]
    .sort((a, b) => a.from - b.from)
    .map((interval) => {
      let lane = ends.findIndex((end) => end <= interval.from);
      if (lane === -1) lane = ends.length < maxLanes ? ends.length : ends.indexOf(Math.min(...ends));
      ends[lane] = Math.max(ends[lane] ?? interval.to, interval.to);
      return { interval, lane };
    });
  return { placed, count: ends.length };
}

/** Rounds `amount` up to a round number. */
function roundUp(amount) {
  const power = 10 ** Math.floor(Math.log10(Math.max(amount, 1e-9)));
  return [1, 1.5, 2, 3, 4, 6, 8, 10].find((factor) => factor * power >= amount * 0.9999) * power;
}
