package dev.brokenfixture;

import org.springframework.modulith.Modulithic;

/**
 * Root of a fixture in which the lower package has an undeclared dependency on the upper
 * package.
 */
@Modulithic
public class BrokenFixture {

}
