import { describe, expect, it } from 'vitest';
import { lifeless } from './vite-shell.mjs';

describe('lifeless markup', () => {
  it('keeps the look of a disabled button, but not its tooltip', () => {
    const button = '<button aria-disabled="true">a</button>';
    expect(lifeless(`${button}<span id="b" role="tooltip">c</span>`)).toBe(button);
  });

  it('has no ids, roles or labels of the live page', () => {
    const markup =
      '<button type="button" id="a" class="b" data-testid="c" data-link="0-1" aria-label="d" tabindex="0" title="e">f</button>';
    expect(lifeless(markup)).toBe('<button class="b">f</button>');
  });

  it('keeps the attributes that styles use', () => {
    const markup =
      '<g class="a" aria-hidden="true" aria-pressed="false" data-status="down" data-is-folded="true">b</g>';
    expect(lifeless(markup)).toBe(markup);
  });

  it('removes elements with inline styles, and invisible ones', () => {
    const placed = '<button class="mark" style="left:1%"><svg><path d="M0 0"></path></svg><span>a</span></button>';
    expect(lifeless(`<p>${placed}<span class="visually-hidden">b</span>c</p>`)).toBe('<p>c</p>');
  });

  it('removes the time line with the pictures in it', () => {
    const time = '<svg class="story-time"><svg><path d="M0 0"></path></svg><text>S1</text></svg>';
    expect(lifeless(`<p>${time}a${time}</p>`)).toBe('<p>a</p>');
  });

  it('shortens empty elements', () => {
    expect(lifeless('<svg><path d="M0 0"></path><rect x="1"></rect></svg>')).toBe(
      '<svg><path d="M0 0"/><rect x="1"/></svg>',
    );
  });
});
