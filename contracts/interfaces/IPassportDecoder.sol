// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title The functions of Human Passport's decoder that Nexus uses
/// @dev https://github.com/passportxyz/eas-proxy, GitcoinPassportDecoder
interface IPassportDecoder {
    /// @dev The account was never attested, or its attestation was revoked.
    error AttestationNotFound();
    /// @dev `time` belongs to the attestation, but is not always its end.
    error AttestationExpired(uint64 time);

    /// @notice Returns an account's score with four decimals: 200000 is 20. Reverts if no score is valid now.
    function getScore(address user) external view returns (uint256);
}
