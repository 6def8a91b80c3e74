/* Entry point of the summary of many runs. */

openStories().then(() => (document.documentElement.dataset.ready = "true"));
