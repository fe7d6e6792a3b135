// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title The standing of a component, which a rail checks before it enables it
interface IComponentStanding {
    /// @param componentId as the component registry names it
    /// @return conformanceLevel 1…4, or 0 if it was never certified
    /// @return status 2 means certified; a component with another status cannot be enabled
    /// @return expiresAt unix seconds, exclusive
    function standingOf(
        bytes32 componentId
    ) external view returns (uint8 conformanceLevel, uint8 status, uint40 expiresAt);
}
