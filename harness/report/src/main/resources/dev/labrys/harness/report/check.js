/* Entry point of a verdict page. Opens the timeline, or shows an error if its data cannot be
   read. */

async function open() {
  try {
    const page = new Page(await readModel());
    byId("stage").hidden = false;
    new Controls(page);
    new Theme(() => page.retheme());
    page.stage();
    document.documentElement.dataset.ready = "true";
  } catch (error) {
    byId("failure").hidden = false;
    byId("failure").textContent = "The timeline cannot be shown in this browser: " + error.message;
    throw error;
  }
}

open();
