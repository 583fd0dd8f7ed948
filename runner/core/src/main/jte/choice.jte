@import dev.glomers.runner.report.answer.Choice
@param Choice choice
<article class="choice">
<p class="claim">@template.claim(sentence = choice.sentence())</p>
<p>${choice.details()}</p>
@if(choice.map().isPresent())
@template.settingMap(map = choice.map().get())
@endif
</article>
