export { type Trigger, triggerOf } from '@nexus/cover/terms/threshold'
