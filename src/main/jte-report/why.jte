@import dev.pghaadvisor.report.ReportView
@import static dev.pghaadvisor.report.Markdown.*
@param ReportView view
!{var why = view.designReasons();}
@if(why != null)

## Why this design

| Topic | Answers | What follows |${why.comparesDesigns() ? " Design |" : ""}
| --- | --- | --- |${why.comparesDesigns() ? " --- |" : ""}
@for(var topic : why.topics())
| ${text(topic.title())} | ${text(topic.said())} | ${text(topic.consequence())} |${why.comparesDesigns() ? " " + topic.result() + " |" : ""}
@endfor
@if(!why.ranking().english().isEmpty())

${"\n" + text(why.ranking().english())}
@endif
@endif
