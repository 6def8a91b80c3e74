/* The chart of one resource, such as memory, with a line for each node. */

const RESOURCE_HEIGHT = 76;

class ResourcePanel {
  constructor(model, name) {
    this.name = name;
    this.lines = model.nodes.map((node) => ({ node, points: [], ...node.resources.find((series) => series.name === name) }));
    this.max = this.lines.flatMap((line) => line.points).reduce((max, [, value]) => Math.max(max, value), 1);
    this.height = RESOURCE_HEIGHT;
  }

  paint(board) {
    const { ctx, palette } = board;
    const bottom = this.top + this.height;
    const plot = this.height - TITLE;
    inside(board, this.name, GUTTER + 6, this.top + 8, 100, palette.ink, "600 ");
    scaleMark(board, "0", bottom);
    scaleMark(board, this.lines.some((line) => line.isBytes) ? byteCount(this.max) : String(this.max), bottom - plot);
    this.lines.forEach(({ node, points }, index) => {
      const color = `hsl(${215 + (index * 360) / this.lines.length} 60% 50%)`;
      const left = GUTTER + 110 + index * 84;
      ctx.fillStyle = color;
      ctx.fillRect(left, this.top + 6, 14, 4);
      inside(board, node.name, left + 18, this.top + 8, 62, palette.ink);
      board.clipped(this.top, this.height + 1, () => {
        ctx.strokeStyle = color;
        ctx.lineWidth = 1.5;
        ctx.beginPath();
        points.forEach(([at, value], i) => {
          const wasDown = i > 0 && node.intervals.some(({ condition, from }) => condition === DOWN && from > points[i - 1][0] && from <= at);
          ctx[wasDown ? "moveTo" : "lineTo"](board.x(at), bottom - (value / this.max) * plot);
        });
        ctx.stroke();
      });
    });
  }
}

function byteCount(bytes) {
  const power = Math.min(3, Math.floor(Math.log2(bytes) / 10));
  return Number((bytes / 1024 ** power).toPrecision(3)) + " " + ["B", "KiB", "MiB", "GiB"][power];
}
