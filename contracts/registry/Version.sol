// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @notice `uint16 major | uint16 minor | uint16 patch`, first field in the most significant bits: versions compare as numbers.
type Version is uint48;

using VersionLib for Version global;

/// @notice Semantic versions, as far as a registry has to judge them.
library VersionLib {
    function isAbove(Version self, Version other) internal pure returns (bool) {
        return Version.unwrap(self) > Version.unwrap(other);
    }
}
