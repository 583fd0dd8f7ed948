<?php /*
{
 "credentials": {
  "login": "tester",
  "salt": "salt",
  "hash": "ed316d86c6843c7a662a48ed7293efb321d81af7"
 },
 "general": {
  "timezone": "UTC",
  "title": "Bookmarks",
  "enable_async_metadata": false,
  "enabled_plugins": []
 },
 "updates": {
  "check_updates": false
 },
 "thumbnails": {
  "mode": "none"
 },
 "resource": {
  "data_dir": "/run/glomers/storage/shaarli/",
  "datastore": "/run/glomers/storage/shaarli/datastore.php",
  "ban_file": "/run/glomers/storage/shaarli/ipbans.php",
  "updates": "/run/glomers/storage/shaarli/updates.txt",
  "log": "/run/glomers/storage/shaarli/log.txt",
  "history": "/run/glomers/storage/shaarli/history.php",
  "raintpl_tmp": "/run/glomers/storage/shaarli/",
  "thumbnails_cache": "/run/glomers/storage/shaarli/",
  "page_cache": "/run/glomers/storage/shaarli/"
 }
}
*/ ?>