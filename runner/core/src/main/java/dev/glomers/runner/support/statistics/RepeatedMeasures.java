package dev.glomers.runner.support.statistics;

import java.util.List;

/**
 * The error term of a repeated-measures analysis of variance, in which each block has one value for each level. The
 * interaction of levels and blocks is the error, so luck that a block has at all levels cancels out. The degrees of freedom
 * have the Greenhouse-Geisser correction, which allows one level to be noisier than another.
 */
public record RepeatedMeasures(double meanSquare, double degreesOfFreedom, int blocks) {
    /**
     * @param values by level and then by block, with at least two of each
     * @param addedNoise a standard deviation that each level is taken to have on top of the measured one; above 0
     */
    public static RepeatedMeasures of(List<List<Double>> values, double addedNoise) {
        int levels = values.size();
        int blocks = values.get(0).size();
        double[][] residuals = residuals(values);
        double trace = 0;
        double sumOfSquares = 0;
        for (int one = 0; one < levels; one++) {
            for (int other = 0; other < levels; other++) {
                // An entry of the double-centred covariance matrix of the levels.
                double covariance = addedNoise * addedNoise * ((one == other ? 1 : 0) - 1.0 / levels);
                for (int block = 0; block < blocks; block++) {
                    covariance += residuals[one][block] * residuals[other][block] / (blocks - 1);
                }
                trace += one == other ? covariance : 0;
                sumOfSquares += covariance * covariance;
            }
        }
        return new RepeatedMeasures(trace / (levels - 1), (blocks - 1) * trace * trace / sumOfSquares, blocks);
    }

    /** What is left of the values without the means of their levels and of their blocks. */
    private static double[][] residuals(List<List<Double>> values) {
        double[][] residuals = new double[values.size()][];
        for (int level = 0; level < residuals.length; level++) {
            double mean = Estimate.mean(values.get(level));
            residuals[level] = values.get(level).stream()
                    .mapToDouble(value -> value - mean)
                    .toArray();
        }
        for (int block = 0; block < residuals[0].length; block++) {
            double sum = 0;
            for (double[] ofLevel : residuals) {
                sum += ofLevel[block];
            }
            for (double[] ofLevel : residuals) {
                ofLevel[block] -= sum / residuals.length;
            }
        }
        return residuals;
    }

    /** A difference between the means of two levels, with its error. */
    public Estimate estimate(double difference) {
        return new Estimate(difference, Math.sqrt(2 * meanSquare / blocks), degreesOfFreedom);
    }
}
