#define IMPORTED "sound"
