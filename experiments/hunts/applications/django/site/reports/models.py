from django.db import models


class Report(models.Model):  # type: ignore[misc]
    number = models.IntegerField()
    done = models.BooleanField(default=False)
