final class Imported {
    static String mark() {
        return "sound";
    }
}
