@import dev.pghaadvisor.report.ReportView
@import java.util.List
@import static dev.pghaadvisor.report.Markdown.*
@param String title
@param List<ReportView.Notice> notices
@if(!notices.isEmpty())

## ${title}

@for(var notice : notices)
- ${notice.missed() ? "Missed: " : ""}**${text(notice.message())}** ${text((notice.because() + " " + notice.change()).strip() + notice.inReturn())}${sources(notice.sources())}
@endfor
@endif
