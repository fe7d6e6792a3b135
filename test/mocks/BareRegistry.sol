// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AepId, Anchor, AnchorState, FeedId, IEvidenceRegistry} from "../../contracts/evidence/IEvidenceRegistry.sol";

/// @notice Offers only the three functions of a registry that a `FeedAggregator` needs.
contract BareRegistry {
    IEvidenceRegistry private immutable REGISTRY;

    constructor(IEvidenceRegistry registry) {
        REGISTRY = registry;
    }

    function evidenceOf(AepId aepId) external view returns (FeedId, Anchor memory, AnchorState) {
        return REGISTRY.evidenceOf(aepId);
    }

    function latestOf(FeedId feedId) external view returns (Anchor memory, AnchorState) {
        return REGISTRY.latestOf(feedId);
    }

    function stateOf(AepId aepId) external view returns (AnchorState) {
        return REGISTRY.stateOf(aepId);
    }
}
