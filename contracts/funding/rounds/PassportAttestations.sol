// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Attestation, IEAS} from "../../interfaces/IEAS.sol";
import {IPassportDecoder} from "../../interfaces/IPassportDecoder.sol";

/// @title Human Passport's scores, as attestations that an AttestationGate reads
/// @notice Each account has one attestation, whose uid is the account: its present score, with four decimals. A gate is made with this contract as
/// `attestations` and as `attester`, and with SCHEMA.
/// @dev Passport counts a stamp for one account at a time, and names no person: the identity is the account. Who has stamps enough for two
/// accounts is two persons.
contract PassportAttestations is IEAS {
    error Passport_Unreadable(address account, bytes reason);

    /// @notice The schema of an attestation's data.
    bytes32 public constant SCHEMA = keccak256("bytes32 identity,uint256 score");

    IPassportDecoder public immutable decoder;

    constructor(IPassportDecoder decoder_) {
        decoder = decoder_;
    }

    /// @notice Expired from now on if the score is, and revoked if Passport has none: it forgets what it revokes.
    /// @dev Reverts with the decoder, so that its outage makes nobody a person and strikes nobody.
    /// @inheritdoc IEAS
    function getAttestation(bytes32 uid) external view returns (Attestation memory said) {
        address account = address(uint160(uint256(uid)));
        if (uid == 0 || uid != attestationOf(account)) return said;
        (said.uid, said.schema, said.recipient, said.attester) = (uid, SCHEMA, account, address(this));
        said.revocable = true;
        uint256 score = 0;
        try decoder.getScore(account) returns (uint256 present) {
            score = present;
        } catch (bytes memory reason) {
            bytes4 cause = bytes4(reason);
            if (cause == IPassportDecoder.AttestationNotFound.selector) said.revocationTime = uint64(block.timestamp);
            else if (cause == IPassportDecoder.AttestationExpired.selector) {
                said.expirationTime = uint64(block.timestamp);
            } else revert Passport_Unreadable(account, reason);
        }
        said.data = abi.encode(uid, score);
    }

    /// @notice The uid that an account registers with.
    function attestationOf(address account) public pure returns (bytes32 uid) {
        return bytes32(uint256(uint160(account)));
    }
}
