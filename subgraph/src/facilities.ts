import { Address } from '@graphprotocol/graph-ts'
import { CapitalDeposited, CapitalPaid, FacilityOpened, NextFacilityNamed, StandingOrderSet } from '../generated/Facilities/Facilities'
import { Facility, FacilityAllocation, FacilityInvestor } from '../generated/schema'
import { ZERO, asset } from './protocol'
import { word } from './words'

const SENIOR = 1

export function handleFacilityOpened(event: FacilityOpened): void {
  const terms = event.params.terms
  const facility = new Facility(event.params.facility)
  facility.asset = asset(event.params.asset).id
  facility.curator = terms.curator
  facility.maxAssets = terms.maxAssets
  facility.couponBps = terms.couponBps
  facility.maxSeniorPercent = terms.maxSeniorPercent
  facility.closesAt = event.params.closesAt
  facility.juniorAssets = ZERO
  facility.seniorAssets = ZERO
  facility.paidAssets = ZERO
  facility.save()
  const allocations = terms.allocations
  for (let i = 0; i < allocations.length; i++) {
    const pool = word(allocations[i].poolId)
    const allocation = new FacilityAllocation(facility.id.concat(pool))
    allocation.facility = facility.id
    allocation.pool = pool
    allocation.weightBps = allocations[i].weightBps
    allocation.save()
  }
}

function loadInvestor(facility: Address, account: Address): FacilityInvestor {
  const id = facility.concat(account)
  const known = FacilityInvestor.load(id)
  if (known != null) return known
  const investor = new FacilityInvestor(id)
  investor.facility = facility
  investor.account = account
  investor.juniorAssets = ZERO
  investor.seniorAssets = ZERO
  investor.paidAssets = ZERO
  investor.hasStandingOrder = false
  return investor
}

export function handleCapitalDeposited(event: CapitalDeposited): void {
  const assets = event.params.assets
  const facility = Facility.load(event.params.facility)!
  const investor = loadInvestor(event.params.facility, event.params.account)
  if (event.params.layer == SENIOR) {
    facility.seniorAssets = facility.seniorAssets.plus(assets)
    investor.seniorAssets = investor.seniorAssets.plus(assets)
  } else {
    facility.juniorAssets = facility.juniorAssets.plus(assets)
    investor.juniorAssets = investor.juniorAssets.plus(assets)
  }
  facility.save()
  investor.save()
}

export function handleCapitalPaid(event: CapitalPaid): void {
  const facility = Facility.load(event.params.facility)!
  facility.paidAssets = facility.paidAssets.plus(event.params.assets)
  facility.save()
  const investor = loadInvestor(event.params.facility, event.params.account)
  investor.paidAssets = investor.paidAssets.plus(event.params.assets)
  investor.save()
}

export function handleStandingOrderSet(event: StandingOrderSet): void {
  const investor = loadInvestor(event.params.facility, event.params.account)
  investor.hasStandingOrder = event.params.isStanding
  investor.save()
}

export function handleNextFacilityNamed(event: NextFacilityNamed): void {
  const facility = Facility.load(event.params.facility)!
  facility.next = event.params.next
  facility.rollsFrom = event.params.rollsFrom
  facility.save()
}
