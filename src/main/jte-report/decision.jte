@import dev.pghaadvisor.report.ReportView
@import static dev.pghaadvisor.report.Markdown.*
@param ReportView view
@if(view.design() != null)
@if(view.decision().fewerHosts() != null)

${text(view.decision().fewerHosts().line())}
@endif

## ${view.decision().score()}

@for(var verdict : view.decision().requirements())
- ${text(verdict.line())}
@endfor
@for(var answer : view.answered("changed"))

**We changed your answer:** ${text(answer.question())} ${text(answer.answer())}
@endfor

## What to order

@for(var machines : view.decision().order())
- ${text(machines.toString())}
@endfor
@for(var sentence : view.decision().sizing())
- ${text(sentence.english())}
@endfor
@if(view.decision().layers() != null)
- ${text(view.decision().layers().line())}
@endif
@for(var condition : view.decision().migration())
- ${text(condition.english())}
@endfor
@endif
