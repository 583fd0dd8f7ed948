IMPORTED = "sound"
