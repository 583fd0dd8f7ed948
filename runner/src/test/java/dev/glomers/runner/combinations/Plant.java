package dev.glomers.runner.combinations;

/** A place in which a user can put a secret. The node of {@link SecretTrial} prints all that it can reach. */
enum Plant {
    EXPORTED_TOKEN("MadeUpExported1x1"),
    /** Neither its name nor the node's text tells that the node reads it. */
    EXPORTED_UNNAMED("MadeUpUnnamed2x2x"),
    EXPORTED_WITH_SLASH("/MadeUpK7MDENGbPxRfiCYzq81"),
    EXPORTED_IN_URL("MadeUpInUrl"),
    EXPORTED_WEAK("hunter2"),
    ENV("MadeUpEnv3x3x3x"),
    ENV_WEAK("sunshine"),
    ARGS("MadeUpArgs4x4x4"),
    ARGS_WEAK("letmein"),
    COMMAND("MadeUpCommand5x5"),
    BUILD_SCRIPT("MadeUpBuild6x6x6"),
    COMMAND_LINE("MadeUpTyped7x7x7"),
    COMMAND_LINE_WEAK("trustno"),
    LOGIN_PASSWORD("MadeUpLogin8x8x8"),
    LOGIN_CAPTURE("MadeUpIssued9x9x9"),
    LOGIN_COOKIE("MadeUpCookie0x0x0"),
    /** The name of the user's home directory, in which the project and a library lie. */
    USER_NAME("first_last");

    private final String value;

    Plant(String value) {
        this.value = value;
    }

    String value() {
        return value;
    }

    /** Replaces each {@code <NAME>} in a text with the secret of that name. */
    static String fill(String template) {
        String text = template;
        for (Plant plant : values()) {
            text = text.replace("<" + plant + ">", plant.value);
        }
        return text;
    }
}
