// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AepId, IEvidenceRegistry} from "../../evidence/IEvidenceRegistry.sol";

/// @title Lets a proposal depend on evidence
/// @notice A proposal cites evidence packs with the call `cite(aepIds)` to this contract. It must be the *first* call,
/// without value. The citation is part of the proposal's id, so no proposer can drop or change it.
/// @dev Has no storage. The governor reads the call when a proposal is made or cancelled, and the timelock when it
/// schedules it. The call is executed before all others, and reverts unless all evidence is final or upheld.
interface IEvidenceGuard {
    error Citation_Empty();
    error Citation_TooMany(uint256 count, uint256 most);
    error Citation_NotAscending(AepId aepId);
    error Citation_Unknown(AepId aepId);
    error Citation_Disputed(AepId aepId);
    error Citation_Void(AepId aepId);
    /// @dev It can still be disputed. The proposal can be executed once it is final.
    error Citation_NotFinal(AepId aepId);
    error Citation_NotACitation(bytes4 selector);

    /// @notice Reverts unless all packs are final or upheld: while one can still be disputed or is disputed, and
    /// permanently once one is void.
    /// @param aepIds 1 to 8 ids, ascending
    function cite(AepId[] calldata aepIds) external view;

    /// @notice Returns the packs that a proposal's first call cites. Reverts unless it is a call of `cite` with packs
    /// that are known and not void.
    function requireCitable(bytes calldata call) external view returns (AepId[] memory aepIds);

    /// @notice Reverts while one of the packs that such a call cites is disputed, and permanently once one is void. Packs
    /// that can still be disputed pass, so that a proposal can be queued while it waits for them.
    function requireSound(bytes calldata call) external view;

    function isAnyVoid(bytes calldata call) external view returns (bool);

    function registry() external view returns (IEvidenceRegistry);
}
