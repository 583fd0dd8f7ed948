/**
 * Stand-ins for the system under test: small data structures in memory that are correct, forget every write, or answer
 * with old values. A workload whose checks pass a broken stand-in cannot find the same bug in a real system.
 */
package dev.glomers.bench.check.standin;
