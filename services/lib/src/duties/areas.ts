import type { DutyArea } from '@nexus/cover/onchain/actions/duty'

export const areas: readonly DutyArea[] = []
