// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AepId} from "../evidence/IEvidenceRegistry.sol";

/// @title What products read of the operators' bonds
/// @dev `IEvidenceBonds` documents these functions.
interface IFalseEvidence {
    function falseBy(AepId aepId) external view returns (uint32 configVersion);

    function proofCount() external view returns (uint32);

    function closesAt(uint32 configVersion) external view returns (uint256);

    function liabilitySeconds() external view returns (uint40);

    function isBook(address book) external view returns (bool);
}
