/* The chart of the writes that one replica has lost, by the time at which they were acknowledged. */

const LOSS_HEIGHT = 64;

class LossPanel {
  constructor(model, loss) {
    this.bucket = model.bucket;
    this.loss = loss;
    this.max = Math.max(...loss.counts.values());
    this.height = LOSS_HEIGHT;
  }

  paint(board) {
    const { ctx, palette } = board;
    const bottom = this.top + this.height;
    const plot = this.height - TITLE;
    const title = writeCount(this.loss.total) + " " + this.loss.where + ", by time of acknowledgment";
    gutterText(board, "lost", this.top + 8, palette.ink, "600 ");
    inside(board, title, GUTTER + 6, this.top + 8, board.width - GUTTER - 12, palette.ink);
    scaleMark(board, "0", bottom);
    scaleMark(board, this.max.toLocaleString("en"), bottom - plot);
    board.clipped(this.top, this.height, () => {
      ctx.fillStyle = palette.badEdge;
      for (const [index, count] of this.loss.counts) {
        const left = board.x(index * this.bucket);
        const height = Math.max((count / this.max) * plot, 2);
        ctx.fillRect(left, bottom - height, Math.max(board.x((index + 1) * this.bucket) - left - 1, 2), height);
      }
    });
  }
}

function writeCount(count) {
  return count.toLocaleString("en") + (count === 1 ? " write" : " writes");
}
