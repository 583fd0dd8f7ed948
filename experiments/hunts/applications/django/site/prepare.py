import django
from django.contrib.auth import get_user_model
from django.core.management import call_command

django.setup()
call_command("migrate", run_syncdb=True)
get_user_model().objects.create_user("tester", password="test-password")
