// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IAccessManaged} from "@openzeppelin/contracts/access/manager/IAccessManaged.sol";
import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";
import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";

import {IIdentityGate} from "../rounds/IIdentityGate.sol";
import {IQuadraticRound} from "../rounds/IQuadraticRound.sol";
import {IRoundFactory} from "../rounds/IRoundFactory.sol";
import {IResidentRegister, RegisterCounts, Resident} from "./IResidentRegister.sol";
import {Choice, IRoundCredits} from "./IRoundCredits.sol";
import {LetterKeys} from "./LetterKeys.sol";
import {ResidentVoter} from "./ResidentVoter.sol";
import {RoundCredits} from "./RoundCredits.sol";

/// @title A city's residents
contract ResidentRegister is IResidentRegister, EIP712 {
    using LetterKeys for LetterKeys.Page[];

    bytes32 private constant LETTER_TYPEHASH = keccak256("Letter(uint32 id,address account)");
    uint256 private constant MAX_ID = 2 ** 20 - 1; // four characters of a code

    /// @inheritdoc IResidentRegister
    IRoundFactory public immutable rounds;
    /// @inheritdoc IResidentRegister
    address public immutable council;
    /// @inheritdoc IResidentRegister
    address public immutable treasury;
    /// @inheritdoc IResidentRegister
    bytes32 public immutable secretHash;
    address private immutable _voterCode = address(new ResidentVoter());
    address private immutable _creditsCode = address(new RoundCredits());

    /// @inheritdoc IResidentRegister
    address public clerk;
    /// @inheritdoc IResidentRegister
    mapping(address account => uint32) public idOf;

    RegisterCounts private _counts;
    LetterKeys.Page[] private _firstKeys;
    mapping(uint256 id => Resident) private _residents; // has `letterKey` only after a replacement
    address[] private _creditRounds;

    modifier onlyClerk() {
        if (msg.sender != clerk) revert Residents_NotClerk(msg.sender);
        _;
    }

    constructor(
        IRoundFactory rounds_,
        address clerk_,
        address council_,
        address treasury_,
        bytes32 secretHash_
    ) EIP712("Nexus Residents", "1") {
        if (treasury_ == address(0)) revert Residents_NoAddress();
        rounds = rounds_;
        council = council_;
        treasury = treasury_;
        secretHash = secretHash_;
        _setClerk(clerk_);
    }

    /// @inheritdoc IResidentRegister
    function setClerk(address clerk_) external {
        if (msg.sender != clerk && msg.sender != council) revert Residents_NotClerk(msg.sender);
        _setClerk(clerk_);
    }

    /// @inheritdoc IResidentRegister
    function enrol(uint32 firstId, bytes calldata letterKeys) external onlyClerk {
        uint32 enrolled = _counts.enrolled;
        if (firstId != enrolled + 1) revert Residents_OutOfDate(firstId, enrolled + 1);
        uint256 count = letterKeys.length / LetterKeys.KEY_BYTES;
        if (count == 0 || letterKeys.length % LetterKeys.KEY_BYTES != 0) revert Residents_BadKeys(letterKeys.length);
        if (count > LetterKeys.MAX_PAGE_KEYS) revert Residents_TooMany(count, LetterKeys.MAX_PAGE_KEYS);
        if (enrolled + count > MAX_ID) revert Residents_TooMany(enrolled + count, MAX_ID);
        _counts.enrolled = enrolled + uint32(count);
        _firstKeys.append(firstId, letterKeys);
        emit ResidentsEnrolled(firstId, uint32(count));
    }

    /// @inheritdoc IResidentRegister
    function setLeft(uint32[] calldata ids, bool hasLeft) external onlyClerk {
        for (uint256 i = 0; i < ids.length; ++i) {
            Resident storage resident = _known(ids[i]);
            if (resident.hasLeft == hasLeft) continue;
            resident.hasLeft = hasLeft;
            if (hasLeft) {
                ++_counts.left;
                emit ResidentLeft(ids[i]);
            } else {
                --_counts.left;
                emit ResidentReturned(ids[i]);
            }
        }
    }

    /// @inheritdoc IResidentRegister
    function replaceLetter(uint32 id, uint32 replacements, address letterKey) external onlyClerk {
        Resident storage resident = _present(id);
        uint32 expected = resident.replacements + 1;
        if (replacements != expected) revert Residents_OutOfDate(replacements, expected);
        delete idOf[resident.account];
        _residents[id] = Resident(address(0), replacements, false, false, letterKey);
        ++_counts.lettersReplaced;
        emit LetterReplaced(id, replacements);
    }

    /// @inheritdoc IResidentRegister
    function offerCredits(address round, uint16 creditsEach, uint96 creditAssets) external onlyClerk {
        _offer(rounds, round, creditsEach, creditAssets);
    }

    /// @dev Anybody can deploy a factory, but only the manager's admin can give its function a role.
    /// @inheritdoc IResidentRegister
    function offerCreditsAt(
        IRoundFactory factory,
        address round,
        uint16 creditsEach,
        uint96 creditAssets
    ) external onlyClerk {
        IAccessManager manager = IAccessManager(IAccessManaged(address(rounds)).authority());
        if (manager.getTargetFunctionRole(address(factory), IRoundFactory.openRound.selector) == 0)
            revert Residents_UnknownFactory(address(factory));
        _offer(factory, round, creditsEach, creditAssets);
    }

    /// @dev INV-ROUND-12.
    /// @inheritdoc IResidentRegister
    function useLetter(uint32 id, bytes calldata signature) external {
        Resident storage resident = _present(id);
        if (resident.isLetterUsed) revert Residents_LetterUsed(id);
        bytes32 digest = _hashTypedDataV4(keccak256(abi.encode(LETTER_TYPEHASH, id, msg.sender)));
        if (ECDSA.recover(digest, signature) != residentOf(id).letterKey) revert Residents_WrongCode(id);
        // If the clerk corrects a person's number, one resident leaves and another comes, with the same phone.
        uint32 before = idOf[msg.sender];
        if (before != 0) {
            if (!_residents[before].hasLeft) revert Residents_AccountTaken(msg.sender, before);
            delete _residents[before].account;
        }
        (resident.account, resident.isLetterUsed) = (msg.sender, true);
        idOf[msg.sender] = id;
        ++_counts.lettersUsed;
        emit LetterUsed(id, msg.sender);
    }

    /// @inheritdoc IResidentRegister
    function vote(address round, Choice[] calldata choices) external {
        uint32 id = idOf[msg.sender];
        if (id == 0) revert Residents_NotResident(msg.sender);
        _present(id);
        address voter = voterOf(id);
        if (voter.code.length == 0) Clones.cloneDeterministic(_voterCode, bytes32(uint256(id)));
        _offered(round).cast(id, voter, choices);
    }

    /// @inheritdoc IResidentRegister
    function recount(address round, uint32[] calldata ids) external {
        IRoundCredits credits = _offered(round);
        for (uint256 i = 0; i < ids.length; ++i) credits.recount(ids[i], voterOf(ids[i]), _known(ids[i]).hasLeft);
    }

    /// @inheritdoc IResidentRegister
    function returnCredits(address round) external returns (uint256 assets) {
        return _offered(round).returnUnused(IQuadraticRound(round).asset());
    }

    /// @inheritdoc IIdentityGate
    function identify(address account, bytes32 attestation) external view returns (bytes32 identity) {
        _present(uint256(attestation));
        if (account != voterOf(uint32(uint256(attestation)))) revert Residents_NotResident(account);
        return attestation;
    }

    /// @inheritdoc IIdentityGate
    function isRevoked(bytes32 attestation) external view returns (bool) {
        return _residents[uint256(attestation)].hasLeft;
    }

    /// @inheritdoc IResidentRegister
    function counts() external view returns (RegisterCounts memory) {
        return _counts;
    }

    /// @inheritdoc IResidentRegister
    function creditRounds() external view returns (address[] memory) {
        return _creditRounds;
    }

    /// @inheritdoc IResidentRegister
    function residentsFrom(
        uint32 firstId,
        uint32 count
    ) external view returns (Resident[] memory residents, address[] memory firstKeys) {
        (residents, firstKeys) = (new Resident[](count), new address[](count));
        for (uint32 i = 0; i < count; ++i) {
            residents[i] = residentOf(firstId + i);
            firstKeys[i] = residents[i].replacements == 0 ? residents[i].letterKey : _firstKeys.keyOf(firstId + i);
        }
    }

    /// @inheritdoc IResidentRegister
    function residentOf(uint32 id) public view returns (Resident memory resident) {
        resident = _known(id);
        if (resident.replacements == 0) resident.letterKey = _firstKeys.keyOf(id);
    }

    /// @inheritdoc IResidentRegister
    function voterOf(uint32 id) public view returns (address) {
        return Clones.predictDeterministicAddress(_voterCode, bytes32(uint256(id)));
    }

    /// @inheritdoc IResidentRegister
    function creditsOf(address round) public view returns (IRoundCredits) {
        return
            IRoundCredits(
                Clones.predictDeterministicAddressWithImmutableArgs(_creditsCode, abi.encodePacked(round), 0)
            );
    }

    function _setClerk(address clerk_) private {
        if (clerk_ == address(0)) revert Residents_NoAddress();
        clerk = clerk_;
        emit ClerkSet(clerk_);
    }

    function _offer(IRoundFactory factory, address round, uint16 creditsEach, uint96 creditAssets) private {
        IRoundCredits credits = creditsOf(round);
        if (address(credits).code.length == 0) {
            address gate = address(factory.termsOf(round).gate);
            if (gate != address(this)) revert Residents_OtherGate(round, gate);
            Clones.cloneDeterministicWithImmutableArgs(_creditsCode, abi.encodePacked(round), 0);
            _creditRounds.push(round);
        }
        emit CreditsOffered(round, address(credits), creditsEach, creditAssets);
        credits.setOffer(creditsEach, creditAssets, _counts.enrolled - _counts.left);
    }

    function _offered(address round) private view returns (IRoundCredits credits) {
        credits = creditsOf(round);
        if (address(credits).code.length == 0) revert Residents_NoCredits(round);
    }

    function _known(uint256 id) private view returns (Resident storage) {
        if (id == 0 || id > _counts.enrolled) revert Residents_Unknown(id);
        return _residents[id];
    }

    function _present(uint256 id) private view returns (Resident storage resident) {
        resident = _known(id);
        if (resident.hasLeft) revert Residents_Left(id);
    }
}
