// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {FieldId, ICompetence} from "../../governance/rail/ICompetence.sol";
import {IEAS} from "../../interfaces/IEAS.sol";
import {IIdentityGate} from "./IIdentityGate.sol";

/// @title Identity check by attestation
/// @notice An account is eligible if the gate's attester attested it as a person, by the gate's schema, with a score of
/// at least the threshold. The attestation must be neither expired nor revoked. Its data is
/// `abi.encode(bytes32 identity, uint256 score)`. `identity` is the attester's pseudonym for the person (a nullifier),
/// the same in all its attestations for that person, whatever the wallet. A gate can also require a valid credential of
/// competence.
/// @dev Everything is fixed at deployment; for another policy deploy another gate. A gate is as good as its attester:
/// one that attests a person under two identities makes two persons.
interface IAttestationGate is IIdentityGate {
    error Gate_NoAttester();
    error Gate_Unknown(bytes32 attestation);
    error Gate_OtherSchema(bytes32 attestation, bytes32 schema);
    error Gate_OtherAttester(bytes32 attestation, address attester);
    error Gate_OtherRecipient(bytes32 attestation, address recipient, address account);
    error Gate_Expired(bytes32 attestation, uint256 expiredAt);
    error Gate_Revoked(bytes32 attestation, uint256 revokedAt);
    error Gate_Malformed(bytes32 attestation);
    error Gate_NoIdentity(bytes32 attestation);
    error Gate_ScoreTooLow(uint256 score, uint256 threshold);
    error Gate_NotCompetent(address account, uint256 level, uint256 leastLevel);

    function attestations() external view returns (IEAS);

    function schema() external view returns (bytes32);

    function attester() external view returns (address);

    function threshold() external view returns (uint256);

    /// @notice Where credentials are looked up, or the zero address if none is required.
    function competence() external view returns (ICompetence);

    function field() external view returns (FieldId);

    function leastLevel() external view returns (uint8);
}
