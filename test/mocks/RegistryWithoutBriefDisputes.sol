// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AepId, AnchorState} from "../../contracts/evidence/IEvidenceRegistry.sol";

/// @title The functions of an earlier registry that a contract for dispute bonds calls
contract RegistryWithoutBriefDisputes {
    AepId public disputed;

    function dispute(AepId aepId, bytes32) external {
        disputed = aepId;
    }

    function currentConfigVersion() external pure returns (uint32) {
        return 1;
    }

    function stateOf(AepId) external pure returns (AnchorState) {
        return AnchorState.Disputed;
    }
}
