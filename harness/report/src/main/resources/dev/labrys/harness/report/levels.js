/* Entry point of the page of a verdict on levels. */

new Theme(() => {});
document.documentElement.dataset.ready = "true";
