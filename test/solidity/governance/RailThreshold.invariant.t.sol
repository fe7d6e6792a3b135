// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {CommonBase} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/Base.sol";
import {Test} from "@chainlink/contracts/src/v0.8/vendor/forge-std/src/Test.sol";
import {AccessManager} from "@openzeppelin/contracts/access/manager/AccessManager.sol";
import {IGovernor} from "@openzeppelin/contracts/governance/IGovernor.sol";

import {IEvidenceRegistry} from "../../../contracts/evidence/IEvidenceRegistry.sol";
import {CompetenceCredentials} from "../../../contracts/governance/rail/CompetenceCredentials.sol";
import {EffectsGuard} from "../../../contracts/governance/rail/EffectsGuard.sol";
import {EvidenceGuard} from "../../../contracts/governance/rail/EvidenceGuard.sol";
import {IRailFactory, RailId, RailTerms} from "../../../contracts/governance/rail/IRailFactory.sol";
import {VotingTerms} from "../../../contracts/governance/rail/IRailGovernor.sol";
import {RailBook} from "../../../contracts/governance/rail/RailBook.sol";
import {RailFactory} from "../../../contracts/governance/rail/RailFactory.sol";
import {RailMembership} from "../../../contracts/governance/rail/RailMembership.sol";
import {RailTimelock} from "../../../contracts/governance/rail/RailTimelock.sol";
import {RailTreasury} from "../../../contracts/governance/rail/RailTreasury.sol";
import {TestComponents} from "../../mocks/TestComponents.sol";
import {Artifact} from "../Artifact.sol";

uint256 constant ACTORS = 8;
uint256 constant VOTES = 10_000;
uint8 constant SUPER_QUORUM_PERCENT = 80;

function actor(uint256 i) pure returns (address) {
    return address(uint160(0xA00 + (i % ACTORS)));
}

/// @notice Members come, go, fall silent and change the quorum. In between, any group of them delegates to one of its own, who proposes.
contract RailThresholdHandler is CommonBase {
    IGovernor private immutable GOVERNOR;
    RailMembership private immutable MEMBERSHIP;
    RailBook private immutable BOOK;
    address private immutable TIMELOCK;

    string public broken;
    mapping(bytes32 action => uint256) public calls;

    constructor(IRailFactory factory) {
        (address governor, address timelock, address membership, , ) = factory.railOf(RailId.wrap(1));
        (GOVERNOR, TIMELOCK, MEMBERSHIP) = (IGovernor(governor), timelock, RailMembership(membership));
        BOOK = RailBook(address(factory.book()));
    }

    function admit(uint256 seed) external {
        if (MEMBERSHIP.isMember(actor(seed))) return;
        ++calls["admit"];
        vm.prank(TIMELOCK);
        MEMBERSHIP.admit(actor(seed), keccak256("reason"));
    }

    function resign(uint256 seed) external {
        if (!MEMBERSHIP.isMember(actor(seed)) || MEMBERSHIP.memberCount() == 1) return;
        ++calls["resign"];
        vm.prank(actor(seed));
        MEMBERSHIP.resign();
    }

    /// @dev Only the account that asks for the recovery answers it.
    function recover(uint256 seed) external {
        vm.warp(vm.getBlockTimestamp() + 1);
        if (MEMBERSHIP.getVotes(actor(seed)) == 0) return;
        ++calls["recover"];
        vm.prank(actor(seed));
        bytes32 recoveryId = BOOK.requestRecovery(address(GOVERNOR), "silence");
        BOOK.consent(TIMELOCK, recoveryId, keccak256("rationale"));
        vm.warp(vm.getBlockTimestamp() + 90 days);
        BOOK.completeRecovery(address(GOVERNOR));
    }

    function comeBack(uint256 seed) external {
        if (calls["recover"] == 0) return;
        ++calls["come back"];
        vm.prank(actor(seed));
        BOOK.confirmPresence(address(GOVERNOR));
    }

    /// @dev The governor takes the change only within the execution of a proposal, so all members pass one.
    function changeQuorum(uint256 seed) external {
        address leader;
        for (uint256 i = 0; i < ACTORS; ++i) {
            if (!MEMBERSHIP.isMember(actor(i))) continue;
            if (leader == address(0)) leader = actor(i);
            vm.prank(actor(i));
            MEMBERSHIP.delegate(leader);
        }
        vm.warp(vm.getBlockTimestamp() + 1);
        (address[] memory targets, bytes[] memory payloads) = (new address[](1), new bytes[](1));
        targets[0] = address(GOVERNOR);
        payloads[0] = abi.encodeWithSignature("updateQuorumNumerator(uint256)", 1 + (seed % SUPER_QUORUM_PERCENT));
        _pass(leader, targets, payloads, vm.toString(++calls["change quorum"]));
    }

    /// @dev The bits of the seed choose the group. All others keep their own votes.
    function propose(uint256 seed) external {
        address leader;
        uint256 groupVotes;
        for (uint256 i = 0; i < ACTORS; ++i) {
            if (!MEMBERSHIP.isMember(actor(i))) continue;
            bool isInGroup = (seed >> i) & 1 == 1;
            if (isInGroup && leader == address(0)) leader = actor(i);
            if (isInGroup) groupVotes += VOTES;
            vm.prank(actor(i));
            MEMBERSHIP.delegate(isInGroup ? leader : actor(i));
        }
        if (leader == address(0)) return;
        uint256 delegatedAt = vm.getBlockTimestamp();
        vm.warp(delegatedAt + 1);
        bool reachesQuorum = groupVotes >= GOVERNOR.quorum(delegatedAt);
        string memory text = vm.toString(++calls["attempt"]);
        vm.prank(leader);
        try GOVERNOR.propose(new address[](1), new uint256[](1), new bytes[](1), text) {
            ++calls["propose"];
            if (!reachesQuorum) broken = "a group below the threshold and the quorum proposed";
        } catch {
            ++calls["refused"];
            if (reachesQuorum) broken = "a group that reaches the quorum could not propose";
        }
    }

    function _pass(address leader, address[] memory targets, bytes[] memory payloads, string memory text) private {
        uint256[] memory values = new uint256[](1);
        bytes32 textHash = keccak256(bytes(text));
        vm.prank(leader);
        uint256 proposalId = GOVERNOR.propose(targets, values, payloads, text);
        vm.warp(GOVERNOR.proposalSnapshot(proposalId) + 1);
        vm.prank(leader);
        GOVERNOR.castVote(proposalId, 1);
        GOVERNOR.queue(targets, values, payloads, textHash);
        bytes32 salt = bytes20(address(GOVERNOR)) ^ textHash;
        BOOK.consent(TIMELOCK, keccak256(abi.encode(targets, values, payloads, bytes32(0), salt)), textHash);
        vm.warp(GOVERNOR.proposalEta(proposalId));
        GOVERNOR.execute(targets, values, payloads, textHash);
    }
}

/// @dev One rail whose configured threshold is the votes of all accounts that can ever be its members.
contract RailThresholdInvariants is Test {
    RailThresholdHandler private _handler;

    function setUp() public {
        vm.warp(1_800_000_000);
        AccessManager authority = new AccessManager(address(this));
        RailFactory factory = _deployFactory(address(authority));
        factory.openRail(_terms());
        _handler = new RailThresholdHandler(factory);
        authority.grantRole(authority.ADMIN_ROLE(), address(_handler), 0);
        targetContract(address(_handler));
    }

    function invariant_all() public view {
        check_RAIL_16_membersWhoReachTheQuorumCanPropose();
    }

    function check_RAIL_16_membersWhoReachTheQuorumCanPropose() internal view {
        assertEq(_handler.broken(), "");
    }

    function test_theHandlerGetsEverywhere() public {
        for (uint256 i = 0; i < 300; ++i) {
            uint256 seed = uint256(keccak256(abi.encode(i)));
            uint256 action = (seed >> 128) % 12;
            if (action < 2) _handler.admit(seed);
            else if (action < 4) _handler.resign(seed);
            else if (action == 4) _handler.recover(seed);
            else if (action < 7) _handler.comeBack(seed);
            else if (action == 7) _handler.changeQuorum(seed);
            else _handler.propose(seed);
        }
        assertEq(_handler.broken(), "");
        bytes32[7] memory actions = [
            bytes32("admit"),
            "resign",
            "recover",
            "come back",
            "change quorum",
            "propose",
            "refused"
        ];
        for (uint256 i = 0; i < 7; ++i) assertGt(_handler.calls(actions[i]), 0, string(abi.encode(actions[i])));
    }

    function _deployFactory(address authority) private returns (RailFactory) {
        RailBook book = new RailBook(authority, new CompetenceCredentials(authority), new TestComponents());
        EvidenceGuard evidence = new EvidenceGuard(IEvidenceRegistry(address(0xE0)));
        EffectsGuard effects = new EffectsGuard();
        return
            new RailFactory(
                authority,
                Artifact.deploy("RailGovernor.sol:RailGovernor", abi.encode(book, evidence, effects)),
                address(new RailTimelock(book, evidence, effects)),
                address(new RailMembership()),
                address(new RailTreasury()),
                IRailFactory(address(0))
            );
    }

    function _terms() private pure returns (RailTerms memory terms) {
        terms.name = "Rail";
        terms.timelockDelay = 2 days;
        terms.reasonHash = keccak256("founders");
        terms.founders = new address[](ACTORS);
        for (uint256 i = 0; i < ACTORS; ++i) terms.founders[i] = actor(i);
        terms.voting = VotingTerms(1 hours, 3 days, 1 days, 60, SUPER_QUORUM_PERCENT, ACTORS * VOTES, address(0));
        (terms.page.charterHash, terms.page.leastLevel, terms.page.voteUnit) = (keccak256("charter"), 1, 10_000);
    }
}
