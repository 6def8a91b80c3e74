/* Entry point of a nightly report. */

openStories().then(() => (document.documentElement.dataset.ready = "true"));
