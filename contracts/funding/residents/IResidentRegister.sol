// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IIdentityGate} from "../rounds/IIdentityGate.sol";
import {IRoundFactory} from "../rounds/IRoundFactory.sol";
import {Choice, IRoundCredits} from "./IRoundCredits.sol";

struct Resident {
    // slot 0: 20 + 4 + 1 + 1 = 26 bytes
    address account; // votes for her; nobody until she uses her letter
    uint32 replacements; // letters after the first
    bool isLetterUsed;
    bool hasLeft;
    // slot 1
    address letterKey; // of her valid letter
}

struct RegisterCounts {
    uint32 enrolled; // ever, so also the highest ID
    uint32 left;
    uint32 lettersUsed;
    uint32 lettersReplaced;
}

/// @title A city's residents, who vote in funding rounds with the city's credits
/// @notice Each resident has an ID, counted from 1, and a letter. The letter's code gives a secp256k1 key, and the register
/// stores that key's address. With it she links an account, once. The account can change. In rounds she is always the
/// same contributor, `voterOf(id)`, so she counts once.
/// @dev As a gate it admits only those contributors. The attestation and the identity are both the ID.
interface IResidentRegister is IIdentityGate {
    event ClerkSet(address indexed clerk);
    event ResidentsEnrolled(uint32 firstId, uint32 count);
    event ResidentLeft(uint32 indexed id);
    event ResidentReturned(uint32 indexed id);
    event LetterReplaced(uint32 indexed id, uint32 replacements);
    event LetterUsed(uint32 indexed id, address indexed account);
    event CreditsOffered(address indexed round, address credits, uint16 creditsEach, uint96 creditAssets);

    error Residents_NoAddress();
    error Residents_NotClerk(address caller);
    /// @notice The register has changed since this call was planned.
    error Residents_OutOfDate(uint256 given, uint256 expected);
    error Residents_BadKeys(uint256 length);
    error Residents_TooMany(uint256 count, uint256 max);
    error Residents_Unknown(uint256 id);
    error Residents_Left(uint256 id);
    error Residents_WrongCode(uint32 id);
    error Residents_LetterUsed(uint32 id);
    error Residents_AccountTaken(address account, uint32 id);
    error Residents_NotResident(address account);
    error Residents_OtherGate(address round, address gate);
    /// @notice The network's access manager has given no role to this factory's `openRound`.
    error Residents_UnknownFactory(address factory);
    error Residents_NoCredits(address round);

    /// @notice Names the clerk. Only the clerk and the council can call.
    function setClerk(address clerk_) external;

    /// @notice Adds residents. Only the clerk can call.
    /// @param firstId must be the next free ID, so that a repeated call adds nobody twice
    /// @param letterKeys 1 to 1,200 addresses, packed
    function enrol(uint32 firstId, bytes calldata letterKeys) external;

    /// @notice Marks residents as gone, or as back. Only the clerk can call. `recount` applies it to ballots already cast.
    function setLeft(uint32[] calldata ids, bool hasLeft) external;

    /// @notice Voids a resident's letter and unlinks her account. Only the clerk can call. Her ballots stay, and the account
    /// that uses the new letter can change them. The old account keeps all that it owns.
    /// @param replacements one more than she has had
    function replaceLetter(uint32 id, uint32 replacements, address letterKey) external;

    /// @notice Offers each resident credits in a round that has this gate. Only the clerk can call, until the first ballot.
    /// @param creditAssets what one credit is worth, in the round's asset
    function offerCredits(address round, uint16 creditsEach, uint96 creditAssets) external;

    /// @notice As `offerCredits`, for a round of a factory that succeeds `rounds`. So residents keep their letters and accounts
    /// when the network moves to new contracts.
    /// @param factory one whose `openRound` has a role in the access manager of `rounds`
    function offerCreditsAt(IRoundFactory factory, address round, uint16 creditsEach, uint96 creditAssets) external;

    /// @notice Links the calling account to a resident.
    /// @param signature by the letter's key, of `Letter(uint32 id,address account)` in the EIP-712 domain "Nexus Residents", version "1"
    function useLetter(uint32 id, bytes calldata signature) external;

    /// @notice Replaces the caller's whole ballot, while the round takes contributions.
    /// @param choices up to 20, by ascending project; none withdraws the ballot
    function vote(address round, Choice[] calldata choices) external;

    /// @notice Takes the ballots of residents who left out of a round, and puts back those of residents who returned. Anyone
    /// can call. While contributions are open it acts at once. In the review it can only strike and renew, with the round's
    /// own delay. After the review it does nothing.
    function recount(address round, uint32[] calldata ids) external;

    /// @notice Sends a round's unused credits to the treasury, once voting is over. Anyone can call. Reverts if there are none.
    function returnCredits(address round) external returns (uint256 assets);

    function rounds() external view returns (IRoundFactory);

    function clerk() external view returns (address);

    /// @notice Can replace the clerk.
    function council() external view returns (address);

    /// @notice Gets all unused credits.
    function treasury() external view returns (address);

    /// @notice Hash of the secret from which the clerk derives the codes. Clients refuse another secret by it.
    function secretHash() external view returns (bytes32);

    function counts() external view returns (RegisterCounts memory);

    /// @notice The resident to whom an account is linked, or 0. She may have left.
    function idOf(address account) external view returns (uint32);

    function residentOf(uint32 id) external view returns (Resident memory);

    /// @return residents from `firstId` on
    /// @return firstKeys the keys of their first letters, by which the clerk recognises them
    function residentsFrom(
        uint32 firstId,
        uint32 count
    ) external view returns (Resident[] memory residents, address[] memory firstKeys);

    /// @notice The contributor that stands for a resident in all rounds.
    function voterOf(uint32 id) external view returns (address);

    /// @notice The contract that holds a round's credits. It has code once they are offered.
    function creditsOf(address round) external view returns (IRoundCredits);

    /// @notice The rounds in which credits were offered, oldest first.
    function creditRounds() external view returns (address[] memory);
}
