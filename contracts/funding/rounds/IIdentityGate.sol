// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title Decides who counts as a person
/// @notice A round asks the gate once for each account. The gate says which person an account belongs to. The round
/// itself makes sure that each person has only one account in it.
interface IIdentityGate {
    /// @notice Identifies the person behind an account. Reverts unless the attestation makes the account eligible now.
    /// @return identity the same for all attestations of one person, different from everybody else's, never 0
    function identify(address account, bytes32 attestation) external view returns (bytes32 identity);

    /// @notice Whether the attester revoked the attestation.
    function isRevoked(bytes32 attestation) external view returns (bool);
}
