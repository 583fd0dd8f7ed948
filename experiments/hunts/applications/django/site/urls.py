import os
from typing import Any

from django.db import transaction
from django.urls import include, path
from rest_framework import routers, serializers, viewsets
from reports.models import Report
from tasks import build_report


class ReportSerializer(serializers.ModelSerializer):  # type: ignore[misc]
    class Meta:
        model = Report
        fields = ["id", "number", "done"]


class Reports(viewsets.ModelViewSet):  # type: ignore[misc]
    queryset = Report.objects.order_by("id")
    serializer_class = ReportSerializer

    def perform_create(self, serializer: Any) -> None:
        report = serializer.save()
        if os.environ.get("ON_COMMIT"):
            transaction.on_commit(lambda: build_report.delay(report.pk))
        else:
            build_report.delay(report.pk)


router = routers.DefaultRouter()
router.register("reports", Reports)
urlpatterns = [path("api/", include(router.urls)), path("auth/", include("rest_framework.urls"))]
