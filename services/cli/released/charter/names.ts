export { readContractNames as namesOf } from '@nexus/governance/legacy/charter/names'
