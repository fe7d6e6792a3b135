// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title How a rail replaces its guardian
/// @notice The guardian of a rail can cancel every proposal except one whose only call is the governor's
/// `setProposalGuardian`. To that one it can object in the timelock, from queueing to execution. The rail can execute it
/// - at once after the timelock's delay, with the NVM's consent;
/// - 14 days later without consent, unless the guardian has objected.
/// So a rail can replace a lost guardian alone. If the guardian objects, the six institutions decide.
interface IGuardianObjection {
    event GuardianObjected(bytes32 indexed operationId, address indexed guardian);

    error Rails_NotGuardian(address caller);
    error Rails_NotPending(bytes32 operationId);

    /// @notice Makes the replacement of the guardian need the NVM's consent. Only the present guardian can call. An
    /// objection cannot be taken back, and changes nothing for other operations.
    function objectTo(bytes32 operationId) external;

    function isObjectedTo(bytes32 operationId) external view returns (bool);
}
