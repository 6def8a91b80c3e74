<%-- A story as text, which the script replaces with its diagram. --%>
@param String id
@param Story story
<div class="story" data-story="${id}"><pre>${StoryText.of(story)}</pre></div>
@template.data(id, StoryData.of(story))
