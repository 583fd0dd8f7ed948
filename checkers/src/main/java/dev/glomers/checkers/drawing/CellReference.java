package dev.glomers.checkers.drawing;

/**
 * The cell that a mark opens in a page.
 *
 * @param href the address of the cell
 * @param index the cell's index in its run, by which the page's script knows it
 */
public record CellReference(String href, int index) {
    /** For marks that belong to no cell. */
    public static final CellReference NONE = new CellReference("", -1);
}
