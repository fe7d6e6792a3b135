export type { SeasonPoolPlan, SeasonSettings, TemplateLimit, UnderwriterLimit } from '@nexus/cover/legacy/pool/settings'
export { readSeasonFile } from '../../src/legacy/pool/season-file.ts'
