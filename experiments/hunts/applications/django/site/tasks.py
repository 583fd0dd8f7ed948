from celery import Celery

app = Celery("site")
app.config_from_object("django.conf:settings", namespace="CELERY")


@app.task  # type: ignore[misc]
def build_report(pk: int) -> None:
    from reports.models import Report
    report = Report.objects.get(pk=pk)
    report.done = True
    report.save()
