package main

const imported = "sound"
