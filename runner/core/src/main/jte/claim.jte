<%-- A sentence in which no line break parts a figure from its unit. --%>
@param String sentence
@for(String part : sentence.split("(?<= )(?=[\\d,.]+ (?:ms|%)(?:\\W|$))|(?<=\\d ms|\\d %)(?=\\W)", -1))@if(part.matches("[\\d,.]+ (ms|%)"))<span class="whole">${part}</span>@else${part}@endif@endfor