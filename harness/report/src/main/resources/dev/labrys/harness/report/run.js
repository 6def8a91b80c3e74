/* Entry point of a run report. Opens the charts, timeline and logs, or shows an error if their
   data cannot be read. */

class RunControls {
  constructor(board, gestures) {
    this.board = board;
    const { view, model } = board;
    const select = byId("function");
    byId("functions").hidden = model.functions.length < 2;
    select.append(option(NONE, "all"), ...model.functions.map((entry, i) => option(i, entry.name)));
    select.addEventListener("change", () => {
      view.choice = Number(select.value);
      board.refresh();
    });
    OUTCOMES.forEach((name, outcome) => {
      const button = byId("show-" + name);
      button.addEventListener("click", () => {
        view.shown[outcome] = !view.shown[outcome];
        button.setAttribute("aria-pressed", String(view.shown[outcome]));
        board.refresh();
      });
    });
    byId("whole").addEventListener("click", () => gestures.whole());
    board.onMove(() => this.reflect());
    this.reflect();
  }

  reflect() {
    const { camera, model } = this.board;
    byId("whole").disabled = camera.isFitted;
    const from = Math.max(0, camera.left);
    const to = Math.min(model.end, camera.right);
    byId("span").textContent = camera.isFitted ? "" : runTime(from) + " to " + runTime(to);
  }
}

function openBoard(model) {
  for (const id of ["board", "boardlegend", "boardcontrols"]) byId(id).hidden = false;
  const board = new Board(model);
  board.resize();
  const log = new Log(model, board);
  const gestures = new BoardGestures(board, new Readout(board), (at) => log.show(at));
  new RunControls(board, gestures);
  new Tables(board);
  new ResizeObserver(() => board.resize()).observe(board.canvas.parentElement);
  return board;
}

async function openTimeline() {
  if (!byId("data")) return null;
  const page = new Page(await readModel());
  byId("stage").hidden = false;
  new Controls(page);
  page.stage();
  return page;
}

async function open() {
  try {
    await openStories();
    await new Promise((resume) => setTimeout(resume)); // Show the story before the charts are computed.
    const board = openBoard(new RunModel(await readData("run")));
    const page = await openTimeline();
    new Theme(() => {
      board.retheme();
      page?.retheme();
    });
    document.documentElement.dataset.ready = "true";
  } catch (error) {
    byId("failure").hidden = false;
    byId("failure").textContent = "The charts cannot be shown in this browser: " + error.message;
    throw error;
  }
}

open();
