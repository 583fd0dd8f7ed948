package dev.glomers.runner.init;

/** How a variant differs from the write from which it was made. */
enum VariantKind {
    LARGEST_QUANTITY("Uses a quantity so large that one such request fits, but two do not."),
    LAST_THAT_FITS("Comes after requests that leave room for only one more."),
    OTHER_USER("Is sent by a second user."),
    OPTIONAL_REFERENCE("Adds an optional reference to another resource."),
    OPTIONAL_LIST("Adds an optional list."),
    LINKED_ITEM("Deletes an item that refers to another resource."),
    OVERLAPPING_PERIOD("Starts earlier, so that its period overlaps with the usual one."),
    SWAPPED_RESOURCES("Swaps the two resources, as in a transfer in the opposite direction."),
    OTHER_RECORDED_CALL("Repeats a recorded call that had other fields or values."),
    SECOND_FORM("Uses a second copy of the form, since one copy worked only once."),
    INVERTED_BOOLEANS("Inverts the booleans, since no read showed an effect of the first values."),
    OTHER_VALUE("Changes a value, since no read showed an effect of the first one."),
    AFTER_OTHER_WRITE("Follows another write, since no read showed an effect without that write."),
    EXISTING_ITEM("Replaces an item that already exists."),
    OTHER_FIELD("Updates another field, to show whether concurrent updates overwrite each other.");

    /** Stands above the request in the generated workload. */
    final String comment;

    VariantKind(String comment) {
        this.comment = comment;
    }
}
