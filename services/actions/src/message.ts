export * from '@nexus/kit/message'
export * from '@nexus/kit/refusal'
